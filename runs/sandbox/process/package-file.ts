/** Tells the code of installed packages from the user's own. */

const PACKAGES = /[\\/]node_modules[\\/]/

/** Whether a file belongs to an installed package. */
export const isPackageFile = (file: string): boolean => PACKAGES.test(file)
