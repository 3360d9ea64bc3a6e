"""Generate the inputs of the benchmark, with invented parties. Each function writes a file to the current folder, and returns its path."""
