// @ts-check
// Drives an MCP server with the official client. The argument is the server's entry in a client configuration. Prints the list of tools,
// then one result for each call on standard input, one per line.
import { createInterface } from "node:readline";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

const client = new Client({ name: "gossamer-test", version: "1" });
// Also called for anything on the server's standard output that is not protocol.
client.onerror = (error) => {
  console.error(error);
  process.exit(1);
};
await client.connect(new StdioClientTransport(JSON.parse(process.argv[2])));
console.log(JSON.stringify(await client.listTools()));
for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await client.callTool(JSON.parse(line))));
}
await client.close();
