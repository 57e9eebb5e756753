/** Our `shop.yaml` for the first half of the ticket. */
import { IMAGE, type Shop } from './shop.ts'

export function ourManifest({ firstCurrency, password }: Pick<Shop, 'firstCurrency' | 'password'>): string {
  return `apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
  namespace: shop
data:
  CURRENCY: ${firstCurrency}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop
  namespace: shop
stringData:
  PAYMENT_PASSWORD: ${password}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: ${IMAGE}
          envFrom:
            - configMapRef:
                name: shop
            - secretRef:
                name: shop
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  namespace: shop
spec:
  type: LoadBalancer
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
`
}
