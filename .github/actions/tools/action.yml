name: Install tools
description: Installs the compilers and runtimes whose packages in Debian 12 are too old.

runs:
  using: composite
  steps:
    - shell: bash
      run: apt-get update -qq && apt-get install -y -qq --no-install-recommends bzip2
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - name: Install GCC
      shell: bash
      run: |
        micromamba create -q -y -p /opt/gcc --override-channels -c conda-forge gcc=16
        echo CC=/opt/gcc/bin/gcc >> "$GITHUB_ENV"
    # The builds of actions/setup-python need a newer glibc than Debian 12 has.
    - uses: astral-sh/setup-uv@v7
      with:
        enable-cache: false
    - name: Install the Python of .python-version
      shell: bash
      run: |
        uv python install
        dirname "$(uv python find --managed-python)" >> "$GITHUB_PATH"
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - name: Install Maven
      working-directory: /opt
      shell: bash
      run: |
        curl -fsSL -o maven.tar.gz https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz
        echo '7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff  maven.tar.gz' | sha512sum --check
        tar -xzf maven.tar.gz
        echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
