// What is missing or old on the page. Each `useApi` reports here, so that one warning speaks for all parts of the page.
import { useLayoutEffect, useState } from './lib.js';

const states = new Set();

/** Reports a state of `useApi` for as long as the page shows it. */
export function useReport(state) {
  useLayoutEffect(() => {
    if (!state.late && !state.error && !state.data?.incomplete) return undefined;
    states.add(state);
    dispatchEvent(new Event('gaps'));
    return () => {
      states.delete(state);
      dispatchEvent(new Event('gaps'));
    };
  }, [state]);
}

/** Whether the state has an answer that the broker has failed to renew. */
export const isOld = ({ data, late, error }) => !!(data && (late || error));

/** `missing` has the broker's sentences. `old` is the state with the oldest answer that was not renewed. */
export function useGaps() {
  const [all, setAll] = useState([...states]);
  useLayoutEffect(() => {
    const follow = () => setAll([...states]);
    addEventListener('gaps', follow);
    return () => removeEventListener('gaps', follow);
  }, []);
  return {
    missing: [...new Set(all.flatMap(({ data, error }) => (data ?? error)?.incomplete ?? []))].sort(),
    old: all.filter(isOld).sort((one, other) => one.at - other.at)[0],
  };
}
