import {execFileSync} from 'node:child_process';
import {setTimeout as sleep} from 'node:timers/promises';
import {jetstream} from '@nats-io/jetstream';
import {connectToNats, meilisearch, pool, s3} from './clients.js';

async function publish(id) {
  const input = await s3('GET', `photos/${id}`);
  await s3('PUT', `thumbnails/${id}.webp`, execFileSync('cwebp', ['-quiet', '-resize', '48', '0', '-o', '-', '--', '-'], {input}));
  const [listings] = await pool.query('SELECT id, title FROM listings WHERE id = ?', [id]);
  const {taskUid} = await meilisearch('POST', 'indexes/listings/documents', listings);
  let task;
  do {
    await sleep(250);
    task = await meilisearch('GET', `tasks/${taskUid}`);
  } while (!task.finishedAt);
  if (task.error) throw new Error(task.error.message);
  await pool.query('UPDATE listings SET live = TRUE WHERE id = ?', [id]);
}

process.on('SIGTERM', () => process.exit());
const consumer = await jetstream(await connectToNats()).consumers.get('LISTINGS', 'worker');
for await (const message of await consumer.consume({max_messages: 1})) {
  const {id} = message.json();
  try {
    await publish(id);
    message.ack();
    console.log(`Published listing ${id}`);
  } catch (error) {
    console.error(`Failed to publish listing ${id}:`, error);
    message.nak(10_000);
  }
}
process.exit(1);
