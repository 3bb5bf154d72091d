// The icon of each Kubernetes kind and cluster component, as a symbol of the vendored sprite. `make assets` builds the sprite.

const SPRITE = new URL('../vendor/icons.svg', import.meta.url).pathname;
const OTHER = 'shapes';

/** Kind or component → the name of its Lucide icon. */
export const ICONS = {
  Pod: 'hexagon', ReplicaSet: 'copy', ReplicationController: 'copy', Deployment: 'layers', StatefulSet: 'list-ordered', DaemonSet: 'boxes',
  Job: 'list-checks', CronJob: 'calendar-clock', Service: 'split', Ingress: 'globe', ConfigMap: 'file-cog', Secret: 'key-round',
  PersistentVolumeClaim: 'hard-drive', PersistentVolume: 'hard-drive', Node: 'server', Namespace: 'folder',
  'control-plane': 'ship-wheel', etcd: 'database', apiserver: 'arrow-left-right', scheduler: 'crosshair', 'controller-manager': 'refresh-cw',
  HorizontalPodAutoscaler: 'gauge', PodDisruptionBudget: 'umbrella', NetworkPolicy: 'shield', ResourceQuota: 'chart-pie', LimitRange: 'ruler',
  Gateway: 'globe', HTTPRoute: 'route', EndpointSlice: 'network', StorageClass: 'cylinder', ServiceAccount: 'id-card',
  Role: 'scroll-text', ClusterRole: 'scroll-text', RoleBinding: 'link', ClusterRoleBinding: 'link',
  container: 'box', kubelet: 'heart-pulse', containerd: 'container', 'kube-proxy': 'split', registry: 'package', users: 'users',
  leader: 'crown', power: 'power', 'node-off': 'server-off', cordoned: 'ban', denied: 'shield-ban', incident: 'triangle-alert',
  client: 'square-terminal', other: OTHER,
};

/** The `href` for a `<use>` element. The icon has the color `currentColor`. An unknown kind gets a generic icon. */
export const kindIcon = (kind) => `${SPRITE}#${Object.hasOwn(ICONS, kind) ? ICONS[kind] : OTHER}`;
