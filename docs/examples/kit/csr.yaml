apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: baker
spec:
  request: ${REQUEST}
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
