// Works on the jobs of a queue: node worker.mjs QUEUE BROKER-URL...
import { setTimeout as sleep } from 'node:timers/promises';

async function handle(mail) { // your code; an exception makes the queue retry the job
  console.log('sent to', mail.to.toLowerCase());
}

const [queue, ...brokers] = process.argv.slice(2);
const headers = { 'content-type': 'application/json' };
if (process.env.AUTHORIZATION) headers.authorization = process.env.AUTHORIZATION;
let broker = Math.floor(Math.random() * brokers.length);

async function call(action, body) { // every call is safe to repeat, on any broker
  while (true) {
    const url = `${brokers[broker % brokers.length]}/v1/queues/${encodeURIComponent(queue)}/${action}`;
    try {
      const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body), signal: AbortSignal.timeout(30_000) });
      if (response.ok) return await response.json();
      console.error(url, response.status, await response.text());
      if (response.status === 409) return; // the job is no longer ours
      if (response.status < 500 && response.status !== 429) process.exit(1);
    } catch (error) {
      console.error(url, String(error.cause ?? error));
    }
    broker++;
    await sleep(1000);
  }
}

let busy = false, stopping = false;
process.on('SIGTERM', () => busy ? stopping = true : process.exit()); // finish the current job first
while (!stopping) {
  for (const { receipt, value, valueError } of (await call('receive', { lockMs: 60_000, valueFormat: 'json' })).jobs) {
    busy = true;
    const renewal = setInterval(call, 15_000, 'extend', { receipts: [receipt], lockMs: 60_000 });
    const result = await handle(value).then(
      () => ({ outcome: 'accept' }),
      error => ({ outcome: 'release', reason: valueError ?? String(error) }));
    await call('settle', { settlements: [{ receipt, ...result }] });
    clearInterval(renewal);
    busy = false;
  }
}
