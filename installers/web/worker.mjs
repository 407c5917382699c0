// Runs Python off the page's thread. runner.js sends the embedded parts first, and then one command at a time.

const INPUT = "/input";
const OUTPUT = "/output";
let pyodide;
let commands;

function importModule(source) {
  return import(new FileReaderSync().readAsDataURL(new Blob([source], { type: "text/javascript" })));
}

function writeFile(path, bytes) {
  pyodide.FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
  pyodide.FS.writeFile(path, bytes, { canOwn: true });
}

async function start({ parts }) {
  // Pyodide fetches its files, and the page's policy forbids that. Only the WebAssembly needs its type.
  self.fetch = async (address) =>
    new Response(parts[String(address).split("/").pop()], { headers: { "Content-Type": "application/wasm" } });
  const { loadPyodide } = await importModule(parts["pyodide.mjs"]);
  const { default: createPyodideModule } = await importModule(parts["pyodide.asm.mjs"]);
  pyodide = await loadPyodide({ indexURL: "embedded:/", createPyodideModule });

  let offset = 0;
  for (const [path, size] of JSON.parse(new TextDecoder().decode(parts["site.json"]))) {
    writeFile(path, new Uint8Array(parts["site.bin"], offset, size));
    offset += size;
  }
  // The current folder will hold the user's files, and no module may be imported from there.
  pyodide.runPython("import sys; sys.path = ['/site', *filter(None, sys.path)]");
  commands = pyodide.pyimport("web_commands");
  return {};
}

async function copyInput(files) {
  pyodide.FS.chdir("/");
  commands.empty(INPUT);
  pyodide.FS.chdir(INPUT);
  for (const { path, file } of files) {
    writeFile(`${INPUT}/${path}`, new Uint8Array(await file.arrayBuffer()));
    pyodide.FS.utime(`${INPUT}/${path}`, file.lastModified, file.lastModified); // tells the year of a syslog
  }
}

function readOutput() {
  const names = pyodide.FS.readdir(OUTPUT).filter((name) => !name.startsWith("."));
  return new Map(names.map((name) => [name, new Blob([pyodide.FS.readFile(`${OUTPUT}/${name}`)])]));
}

async function incidentsOf(report) {
  const incidents = report ? JSON.parse(await report.text()).incidents ?? [] : [];
  return incidents.map(({ number, begin, title }) => {
    const time = begin?.latest && `${new Date(begin.latest).toISOString().slice(0, 16).replace("T", " ")} UTC`;
    return { number, label: [number, time, title].filter(Boolean).join(" · ") };
  });
}

// `files` is null if they are those of the previous command.
async function run({ command, files }) {
  if (files) {
    await copyInput(files);
  }
  commands.empty(OUTPUT);
  const result = commands.run(command, (stage, percent) => postMessage({ stage, percent }));
  const [status, messages] = result.toJs();
  result.destroy();
  const output = readOutput();
  const html = await output.get("index.html")?.text();
  return { status, messages, files: output, html, incidents: await incidentsOf(output.get("report.json")) };
}

self.onmessage = async ({ data }) => {
  try {
    postMessage(await (data.parts ? start(data) : run(data)));
  } catch (error) {
    // `type` is the class of a Python exception.
    postMessage({ error: { name: error.type ?? error.name, message: error.message } });
  }
};
