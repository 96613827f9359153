import {jetstream} from '@nats-io/jetstream';
import express from 'express';
import {connectToNats, meilisearch, pool, s3} from './clients.js';

const jobs = jetstream(await connectToNats());
const app = express().use(express.json({limit: '1mb'}));

app.get('/api/listings/:id', async (request, response) => {
  const [[listing]] = await pool.query('SELECT * FROM listings WHERE id = ?', [request.params.id]);
  if (!listing) return response.sendStatus(404);
  response.json({...listing, thumbnail: `/thumbnails/${listing.id}.webp`});
});

app.get('/api/search', async (request, response) => {
  const {hits} = await meilisearch('POST', 'indexes/listings/search', {q: request.query.q, limit: 5});
  response.json(hits);
});

app.post('/api/listings', async (request, response) => {
  const {title, description, photo} = request.body;
  const [{insertId: id}] = await pool.query('INSERT INTO listings (title, description) VALUES (?, ?)', [title, description]);
  await s3('PUT', `photos/${id}`, Uint8Array.fromBase64(photo));
  await jobs.publish('listings.created', JSON.stringify({id}));
  response.status(201).json({id});
});

const server = app.listen(3000, () => console.log('Listening on port 3000'));
process.on('SIGTERM', () => {
  server.close(() => process.exit());
  setTimeout(() => process.exit(), 2000);
});
