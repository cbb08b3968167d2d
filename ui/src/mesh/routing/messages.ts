import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    routed: 'Services with routing',
    none: 'No service has a router, a splitter or a resolver. Add one under Config entries.',
    flow: 'Where requests go',
    others: 'All other requests',
    failover: 'Fails over to',
    healthy: (healthy: number, all: number) => `${healthy} of ${all} healthy`,
    noInstance: 'No instance',
    observed: (share: string, rate: string) => `Observed: ${share}, ${rate}`,
    shadowed: (route: number) => `Never used: route ${route} matches these requests first`,
    shares: 'Shift traffic',
    share: (name: string) => `Percent for ${name}`,
    noneHealthy: (name: string) =>
      `No healthy instance of ${name} is visible. Without a failover, its share of the requests fails.`,
    review: 'Review',
  },
  {
    routed: '已配置路由的服务',
    none: '没有服务配置了路由器、分流器或解析器。可在“配置条目”中添加。',
    flow: '请求的去向',
    others: '其余请求',
    failover: '故障转移至',
    healthy: (healthy, all) => `${healthy}/${all} 健康`,
    noInstance: '没有实例',
    observed: (share, rate) => `实测：${share}，${rate}`,
    shadowed: (route) => `不会生效：其请求已被路由 ${route} 匹配`,
    shares: '调整流量',
    share: (name) => `${name} 的百分比`,
    noneHealthy: (name) => `${name} 没有可见的健康实例。若无故障转移，分给它的请求将失败。`,
    review: '查看变更',
  },
);
