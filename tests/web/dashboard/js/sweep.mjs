// Long lists of cases. `make check` runs a part of each, and `make soak` sets ALL_CASES.

/** Returns all cases in the soak, and otherwise those in `checked`. */
export const sweep = (all, checked) => (process.env.ALL_CASES ? all : checked);
