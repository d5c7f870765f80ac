// The broker's JSON API.
import { useEffect, useState } from './lib.js';

const REFRESH_MILLIS = 2500;

/** A template tag that makes each value one segment of a path. */
export const path = (parts, ...names) => String.raw(parts, ...names.map(encodeURIComponent));

/** Answers with the JSON, or throws an error whose message is for the user. */
export async function call(method, where, fields = {}, { signal, authorization = sessionStorage.authorization } = {}) {
  const reads = method === 'GET';
  const response = await fetch(`api/v1/${where}${reads ? `?${new URLSearchParams(fields)}` : ''}`, {
    method,
    signal,
    // With X-Requested-With, an answer of 401 has no challenge, so the browser opens no dialog of its own.
    headers: { 'Gokafka-Console': '1', 'X-Requested-With': 'fetch', ...(authorization && { Authorization: authorization }) },
    body: reads ? undefined : JSON.stringify(fields),
  }).catch(() => {
    throw new Error('the broker does not answer; start it, or open the console of another broker');
  });
  const isJson = response.headers.get('Content-Type')?.includes('json');
  const answer = isJson ? await response.json() : { message: await response.text() };
  if (response.ok) return answer;
  if (response.status === 401 && where !== 'session') changed();
  throw Object.assign(new Error(answer.message), { status: response.status });
}

/** Makes everything on the page ask again. */
export const changed = () => dispatchEvent(new Event('changed'));

/** Asks again and again while the page is seen. The last answer stays beside an error that may pass. */
export function useApi(where, query = {}, every = REFRESH_MILLIS) {
  const [state, setState] = useState({});
  useEffect(() => {
    let timer, running;
    const stop = () => {
      clearTimeout(timer);
      running?.abort();
    };
    const load = async () => {
      stop();
      const { signal } = (running = new AbortController());
      const next = await call('GET', where, query, { signal }).then(
        data => () => ({ data }),
        error => old => ({ error, data: error.status < 429 ? undefined : old.data }));
      if (signal.aborted) return;
      setState(next);
      if (!document.hidden) timer = setTimeout(load, every);
    };
    const events = ['changed', 'visibilitychange'];
    events.forEach(name => addEventListener(name, load));
    load();
    return () => {
      stop();
      events.forEach(name => removeEventListener(name, load));
    };
  }, [where, JSON.stringify(query)]);
  return state;
}
