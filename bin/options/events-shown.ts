/** The limit of events in reports. */

/** Maximum number of events for a story or a page. More would fill the memory; the trace file has all of them. */
export const EVENTS_SHOWN_MAX = 500_000
