/** A setup file that removes the stacks of errors. Vitest would read a source map for each line, and the gate only needs the messages. */
Error.stackTraceLimit = 0
