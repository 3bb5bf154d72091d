# The image that compose.yaml runs. docs/deployment.md explains how to use both.
FROM python:3.14-slim

COPY . /usr/src/cluster-viz
RUN python3 -m venv /opt/cluster-viz \
    && /opt/cluster-viz/bin/pip install --no-cache-dir --prefer-binary \
        --constraint /usr/src/cluster-viz/constraints.txt /usr/src/cluster-viz

# A new volume takes the owner and mode of this directory.
RUN useradd --uid 10001 --user-group --create-home cluster-viz \
    && install --directory --owner cluster-viz --group cluster-viz --mode 700 /data

# An instance that listens on all addresses requires logins.
ENV PATH=/opt/cluster-viz/bin:$PATH \
    PYTHONUNBUFFERED=1 \
    CLUSTER_VIZ_DATA=/data \
    CLUSTER_VIZ_HOST=0.0.0.0

USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 8000 6443
CMD ["cluster-viz", "up", "--no-demo"]
