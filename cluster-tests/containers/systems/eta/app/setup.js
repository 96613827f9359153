// Creates the table, the buckets, the index and the stream, with thirty listings. The arguments may choose some of these steps.
import {manageNats, meilisearch, pool, s3} from './clients.js';

const listings = Array.from({length: 30}, (_, index) => ({id: index + 1, title: `Bicycle ${index + 1}`}));
const steps = {
  async table() {
    await pool.query(`CREATE TABLE IF NOT EXISTS listings (id INT AUTO_INCREMENT PRIMARY KEY, title VARCHAR(200), description TEXT,
      live BOOLEAN DEFAULT FALSE) CHARACTER SET utf8mb4`);
    await pool.query('INSERT IGNORE INTO listings (id, title, live) VALUES ?', [listings.map(({id, title}) => [id, title, true])]);
  },
  async buckets() {
    const existing = Buffer.from(await s3('GET', '')).toString();
    for (const bucket of ['photos', 'thumbnails']) if (!existing.includes(bucket)) await s3('PUT', bucket);
    for (const {id} of listings) await s3('PUT', `thumbnails/${id}.webp`, new Uint8Array(2000));
  },
  async policy() {
    const Statement = [{Effect: 'Allow', Principal: '*', Action: 's3:GetObject', Resource: 'arn:aws:s3:::thumbnails/*'}];
    await s3('PUT', 'thumbnails?policy', JSON.stringify({Version: '2012-10-17', Statement}));
  },
  async index() {
    await meilisearch('POST', 'indexes/listings/documents', listings);
  },
  async stream() {
    const manager = await manageNats();
    await manager.streams.add({name: 'LISTINGS', subjects: ['listings.*']});
    await manager.consumers.add('LISTINGS', {durable_name: 'worker', ack_policy: 'explicit', max_deliver: 3});
  },
};

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(steps)) await steps[name]();
process.exit();
