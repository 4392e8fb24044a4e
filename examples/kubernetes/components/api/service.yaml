# Unlike the headless service, it leads only to ready pods. Clients need no session affinity.
apiVersion: v1
kind: Service
metadata:
  name: shop-confab-api
spec:
  selector:
    confab-api: shop
  ports:
    - {name: https, port: 7602, targetPort: confab-api}
