# The gate as an Indexed Job of eight pods, and its merge. The image must contain mommie, and the volume your checkout.
# Run it with kubernetes.sh, since applying it again starts nothing. It needs Kubernetes 1.33 or later.
apiVersion: batch/v1
kind: Job
metadata:
  name: mommie-shards
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 2 # with the shared backoffLimit, one shard that keeps failing would end the others
  activeDeadlineSeconds: 7200 # also ends the wait for a pod that cannot start
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: mommie
          image: registry.example/mommie:0.8.0
          workingDir: /checkout
          # Kubernetes counts from 0, and reads $$ as one dollar sign.
          command:
            - sh
            - -c
            - exec mommie gate specs --long --shard "$$((JOB_COMPLETION_INDEX + 1))/8" --results results
          resources:
            requests: { cpu: "2", memory: 8Gi }
            limits: { memory: 8Gi }
          volumeMounts:
            - { name: checkout, mountPath: /checkout }
      volumes:
        - name: checkout
          persistentVolumeClaim: { claimName: checkout } # ReadWriteMany
---
apiVersion: batch/v1
kind: Job
metadata:
  name: mommie-merge
spec:
  suspend: true
  backoffLimit: 0 # a red gate is an answer, not a reason to retry
  activeDeadlineSeconds: 7200
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: mommie
          image: registry.example/mommie:0.8.0
          workingDir: /checkout
          command:
            - sh
            - -c
            - exec mommie gate specs --long --merge results
          resources:
            requests: { cpu: "2", memory: 8Gi }
            limits: { memory: 8Gi }
          volumeMounts:
            - { name: checkout, mountPath: /checkout }
      volumes:
        - name: checkout
          persistentVolumeClaim: { claimName: checkout }
