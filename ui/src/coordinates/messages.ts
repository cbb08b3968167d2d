import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Estimated round-trip times',
    node: 'Node',
    roundTrip: 'Round trip',
    relative: 'Compared with the longest',
    median: (time: string) => `Median ${time}`,
    farthest: 'Servers and the farthest nodes',
    none: 'No estimates yet. Estimates need at least two agents, and appear within a minute after the agents join.',
    noServers: 'This table needs the list of servers, which needs a leader and the permission operator:read.',
  },
  {
    title: '估算的往返时间',
    node: '节点',
    roundTrip: '往返时间',
    relative: '与最长时间相比',
    median: (time) => `中位数 ${time}`,
    farthest: '服务器及最远的节点',
    none: '暂无估算值。至少需要两个 Agent，加入集群后一分钟内即可显示。',
    noServers: '此表需要服务器列表，而读取该列表需要有领导者，并需要 operator:read 权限。',
  },
);
