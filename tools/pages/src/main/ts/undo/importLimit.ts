/** The server takes 4 MiB, and quoting may double the text. */
export const FILE_BYTES_MAX = 2_000_000;
