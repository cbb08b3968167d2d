import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'User events',
    receivedBy: (node: string, dc: string) => `Received by the agent on ${node} in ${dc}, the newest first`,
    none: 'None since the agent started. Send one with “praetor event -name=deploy”.',
  },
  {
    title: '用户事件',
    receivedBy: (node, dc) => `${dc} 中 ${node} 上的 Agent 收到的事件，最新的在前`,
    none: 'Agent 启动以来没有事件。可通过“praetor event -name=deploy”发送。',
  },
);
