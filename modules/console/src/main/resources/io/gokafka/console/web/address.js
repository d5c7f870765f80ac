// The part of the page's address after '#': a path, and a query that keeps the state of the page.
import { useEffect, useState } from './lib.js';
import { path } from './api.js';

const split = () => location.hash.match(/^#?\/?([^?]*)\??(.*)$/).slice(1);

/** The decoded parts of the path. */
export function address() {
  try {
    return split()[0].split('/').map(decodeURIComponent);
  } catch {
    return ['?'];
  }
}

export const currentQuery = () => Object.fromEntries(new URLSearchParams(split()[1]));

/** The query, which follows links and the browser's history. It stays the same object while its text does. */
export function useQuery() {
  const [{ query }, setState] = useState(() => ({ at: split(), query: currentQuery() }));
  useEffect(() => {
    const follow = () => setState(old => (old.at[0] === split()[0] && old.at[1] !== split()[1] ? { at: split(), query: currentQuery() } : old));
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return query;
}

/** An address with a query. Empty fields are left out. */
export function withQuery(query, where = `#/${split()[0]}`) {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => value || value === 0)).toString();
  return text ? `${where}?${text.replaceAll('%3A', ':').replaceAll('%2C', ',')}` : where;
}

/** The records from an offset on, with the first one open. With `group`, the page shows where that group stands. */
export const recordLink = (topic, partition, offset, group, formats) =>
  withQuery({ partition, from: 'offset', offset, group, ...formats }, path`#/topics/${topic}/messages`);

export const schemaLink = (subject, version) => withQuery({ version }, path`#/schemas/${subject}`);
