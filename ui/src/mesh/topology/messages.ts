import { plural } from '../../i18n/format';
import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    counts: (services: number, edges: number) => `${plural(services, 'service')}, ${plural(edges, 'connection')}`,
    focus: 'Focus on a service',
    hops: 'Hops',
    calls: 'Connections',
    origin: 'Named by',
    declared: 'Upstream',
    intended: 'Intention only',
    observed: 'Observed traffic',
    traffic: 'Traffic',
    failed: (share: string) => `${share} failed`,
    denied: (share: string) => `${share} denied`,
    legend:
      'Line width shows the traffic rate. Amber and red lines have errors, and grey lines have no observed traffic. Dashed lines are denied, and dotted lines have only an intention. 2/3 means that two of three sidecars are healthy.',
    truncated: 'There are too many connections, and some are left out.',
    empty: 'No service of the mesh is visible',
    emptyAdvice: 'Register a service with connect.sidecar_service, or sign in with a token that may read one.',
  },
  {
    counts: (services, edges) => `${services} 个服务，${edges} 条连接`,
    focus: '聚焦服务',
    hops: '跳数',
    calls: '连接',
    origin: '来源',
    declared: '上游声明',
    intended: '仅访问意图',
    observed: '观测到的流量',
    traffic: '流量',
    failed: (share) => `${share} 失败`,
    denied: (share) => `${share} 被拒绝`,
    legend: '线宽：速率。黄、红：错误。灰：未见流量。虚线：被拒绝。点线：仅见于访问意图。2/3：健康的边车。',
    truncated: '连接过多，部分未显示。',
    empty: '没有可见的网格服务',
    emptyAdvice: '请使用 connect.sidecar_service 注册服务，或用有读取权限的令牌登录。',
  },
);
