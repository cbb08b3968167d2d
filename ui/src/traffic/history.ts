export interface Sample {
  /** The end of the interval. All times are in seconds since 1970, by the leader's clock. */
  Time: number;
  Seconds: number;
  Rate: number;
  FailedRate: number;
  DeniedRate: number;
  /** The percentiles are 0 without HTTP requests. */
  P50Milliseconds: number;
  P95Milliseconds: number;
  P99Milliseconds: number;
}

export interface History {
  Time: number;
  KnownSince: number;
  Protocol: 'http' | 'tcp' | '';
  Sources: string[] | null;
  Subsets: string[] | null;
  ProxyPrograms: string[] | null;
  Samples: Sample[] | null;
  Truncated: boolean;
  HasConsulServer: boolean;
}

export const historyPath = '/v1/praetor/mesh/traffic';

export const periodSecondsMin = 300;

/** An idle proxy's reports can be this late. An older sample no longer describes the present. */
const lateSecondsMax = 75;

/** A young history gets a shorter axis, on which its lines are wide enough to read. */
export function choosePeriod({ Time, KnownSince }: History, secondsMax: number): [from: number, to: number] {
  return [Time - Math.min(secondsMax, Math.max(periodSecondsMin, Time - KnownSince)), Time];
}

/** Returns the samples of a period, with a point without a sample wherever time has passed without data. */
export function listPoints(samples: Sample[], [from, to]: [number, number]): { time: number; sample?: Sample }[] {
  const shown = samples.filter(({ Time }) => Time >= from);
  return shown.flatMap((sample, at) => {
    const next = shown[at + 1];
    const isBeforeGap = next ? next.Time - next.Seconds > sample.Time : to - sample.Time > lateSecondsMax;
    return [{ time: sample.Time, sample }, ...(isBeforeGap ? [{ time: next ? sample.Time + 1 : to }] : [])];
  });
}
