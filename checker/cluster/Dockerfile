# The image of the pods that grade on a cluster: Node, the kit and its packages. From the kit's folder, on Linux:
#
#   docker build -f checker/cluster/Dockerfile -t registry.example.com/checker:1 .
#
# A submission's container has the packages, but an empty folder in place of /kit, where tests and solutions are.
ARG BASE=node:26-slim
FROM $BASE
COPY node_modules /node_modules
COPY package.json package-lock.json tsconfig.json /kit/
# The folders of kit/core/kit-folders.ts. A test compares the two.
COPY checker /kit/checker
COPY cli /kit/cli
COPY extras /kit/extras
COPY kit /kit/kit
COPY labs /kit/labs
COPY solutions /kit/solutions
WORKDIR /kit
# Without this, each pod would translate a hundred modules.
RUN ln -s /node_modules /kit/node_modules && node --import tsx --eval "import('/kit/checker/judge/judge-program.ts').then(({ buildPrograms }) => \
  buildPrograms('/kit', ['checker/cluster/worker.mjs', 'checker/cluster/launcher.mjs'], '/programs'))"
