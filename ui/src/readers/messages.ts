import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    key: 'Who reads this key',
    service: 'Who looks this service up',
    scope: 'In the last 15 minutes. The console of a client agent also names the programs on its machine.',
    incomplete: 'Some may be missing: there were too many, or a server did not answer this token.',
    agent: 'A client of this agent',
    watches: 'Watches',
    socket: 'Unix socket',
    empty: 'No such request.',
  },
  {
    key: '谁在读取此键',
    service: '谁在查询此服务',
    scope: '最近 15 分钟内。客户端 Agent 自己的控制台还会列出该机器上的程序。',
    incomplete: '列表可能不完整：请求过多，或有服务器未响应此令牌。',
    agent: '此 Agent 的调用方',
    watches: '监听中',
    socket: 'Unix 套接字',
    empty: '没有此类请求。',
  },
);
