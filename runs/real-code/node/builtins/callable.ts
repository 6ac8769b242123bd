/** Classes that can be called without `new`, like those of Node. */

/** `setUp` initializes an object of an old-style subclass, whose constructor calls the class as a function. */
export const callable = <Made extends new (...given: never[]) => object>(
  Class: Made,
  setUp?: (self: InstanceType<Made>, ...given: never[]) => void,
): Made =>
  new Proxy(Class, {
    apply: (_, self: unknown, given: never[]) =>
      setUp !== undefined && self instanceof Class
        ? setUp(self as InstanceType<Made>, ...given)
        : new Class(...given),
  })
