import { formatDate, formatTime } from '../i18n/format';

/** The time of day, with the date unless it is today. */
export function Moment({ time }: { time: string }) {
  const day = formatDate(time).slice(0, 10);
  const isToday = formatDate(new Date().toISOString()).startsWith(day);
  return <time dateTime={time}>{`${isToday ? '' : `${day} `}${formatTime(Date.parse(time))}`}</time>;
}
