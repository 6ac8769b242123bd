/** The global `fetch`: the same library as in Node, with requests to simulated services. */

import './dispatcher.ts'
import body from 'undici/lib/web/fetch/index.js'
import formData from 'undici/lib/web/fetch/formdata.js'
import headers from 'undici/lib/web/fetch/headers.js'
import request from 'undici/lib/web/fetch/request.js'
import response from 'undici/lib/web/fetch/response.js'

/** The globals of the same names. */
export const fetching = {
  fetch: body.fetch,
  FormData: formData.FormData,
  Headers: headers.Headers,
  Request: request.Request,
  Response: response.Response,
}
