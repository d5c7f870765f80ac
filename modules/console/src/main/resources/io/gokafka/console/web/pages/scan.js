// Reads or searches a topic step by step. The broker answers each step with a cursor.
import { useEffect, useRef, useState } from '../lib.js';
import { call, path } from '../api.js';

const PAGE = 50;
const KEPT = 500;
const LIVE_PAUSE_MILLIS = 700;

/** Gives the state, and `start(query)`, `more()` and `stop()`. A query has the API's fields, and `live`. */
export function useScan(topic) {
  const [state, setState] = useState({ records: [], query: {} });
  const running = useRef();
  const abort = () => running.current?.abort();
  useEffect(() => abort, []);

  async function run(from) {
    abort();
    const { signal } = (running.current = new AbortController());
    const { live, ...fields } = from.query;
    const [wanted, began] = [from.found + PAGE, Date.now()];
    let now = { ...from, busy: true, error: null };
    setState(now);
    while (now.busy) {
      const limit = live ? (now.cursor ? 200 : PAGE) : wanted - now.found;
      try {
        now = advanced(now, await call('POST', path`topics/${topic}/search`, { ...fields, limit, cursor: now.cursor }, { signal }));
        now.secondsLeft = ((Date.now() - began) / 1000) * (now.left / Math.max(1, now.scanned - from.scanned));
        now.busy = live || (now.left > 0 && now.found < wanted && fields.from !== 'newest');
      } catch (error) {
        now = { ...now, error, busy: live && !(error.status < 429) }; // a live view outlasts a broker's restart
      }
      if (signal.aborted) return;
      setState(now);
      if (now.busy && (now.error || !now.left)) await new Promise(resolve => setTimeout(resolve, LIVE_PAUSE_MILLIS));
    }
  }

  return {
    ...state,
    start: query => run({ query, records: [], found: 0, scanned: 0 }),
    more: () => run(state),
    stop() {
      abort();
      setState({ ...state, busy: false });
    },
  };
}

const advanced = (before, step) => ({
  ...before,
  error: null,
  cursor: step.cursor,
  left: step.left,
  scanned: before.scanned + step.scanned,
  found: before.found + step.records.length,
  records: [...before.records, ...step.records].slice(-KEPT),
});
