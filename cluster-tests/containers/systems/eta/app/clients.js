import {jetstreamManager} from '@nats-io/jetstream';
import {connect} from '@nats-io/transport-node';
import {AwsClient} from 'aws4fetch';
import mysql from 'mysql2/promise';

const {DATABASE_URL, NATS_URL, S3_URL, S3_SECRET, SEARCH_URL, SEARCH_KEY} = process.env;
const signer = new AwsClient({accessKeyId: 'market', secretAccessKey: S3_SECRET, service: 's3', region: 'us-east-1', retries: 0});

export const pool = mysql.createPool({uri: DATABASE_URL, connectionLimit: 5});
export const connectToNats = () => connect({servers: NATS_URL});
export const manageNats = async () => jetstreamManager(await connectToNats());

async function checked(pending) {
  const response = await pending;
  if (!response.ok) throw new Error(`${response.url} answered ${response.status}: ${(await response.text()).replaceAll('\n', '').slice(0, 250)}`);
  return response;
}

export async function s3(method, path, body) {
  const response = await checked(signer.fetch(`${S3_URL}/${path}`, {method, body}));
  return response.bytes();
}

export async function meilisearch(method, path, body) {
  const headers = {'Authorization': `Bearer ${SEARCH_KEY}`, 'Content-Type': 'application/json'};
  const response = await checked(fetch(`${SEARCH_URL}/${path}`, {method, headers, body: JSON.stringify(body)}));
  return response.json();
}
