import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  { time: 'Time', keys: 'Use the left and right arrow keys to read earlier values.' },
  { time: '时间', keys: '使用左右方向键查看较早的数值。' },
);
