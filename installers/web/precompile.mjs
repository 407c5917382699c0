// Runs precompile.py in Pyodide, on the folder of a build: only Pyodide's own Python can write its bytecode.
import { loadPyodide } from "pyodide";

const pyodide = await loadPyodide();
pyodide.mountNodeFS("/build", process.argv[2]);
try {
  pyodide.runPython(pyodide.FS.readFile("/build/precompile.py", { encoding: "utf8" }));
} catch (error) {
  console.error(error.message); // Node.js would also print the line that threw it, which is all of Pyodide
  process.exitCode = 1;
}
