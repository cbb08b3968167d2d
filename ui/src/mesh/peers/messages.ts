import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    heartbeat: 'Last heartbeat',
    received: 'Last received',
    addresses: 'Servers',
    imported: 'Imported services',
    exported: 'Exported services',
    empty: 'No peers',
    emptyAdvice:
      'Generate a peering token in this cluster, and pass it to “praetor peering establish” in the other cluster.',
  },
  {
    heartbeat: '最近心跳',
    received: '最近接收',
    addresses: '服务器',
    imported: '导入的服务',
    exported: '导出的服务',
    empty: '没有对等集群',
    emptyAdvice: '在此生成令牌，并在另一集群中用于“peering establish”。',
  },
);
