# Some updates need a second commit. See "Update a dependency" in CONTRIBUTING.md.
version: 2
updates:
  - package-ecosystem: nuget
    directories: [/, /packages]
    schedule: { interval: weekly }
    groups:
      nuget: { patterns: ["*"] }
    ignore:
      - dependency-name: Microsoft.CodeAnalysis.CSharp # Directory.Packages.props gives the reason.
  - package-ecosystem: dotnet-sdk
    directory: /eng/locks
    schedule: { interval: weekly }
  - package-ecosystem: npm
    directories: [/ui, /site, /tests/end-to-end/Praetor.EndToEnd]
    schedule: { interval: weekly }
    groups:
      npm: { patterns: ["*"] }
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/prepare]
    schedule: { interval: monthly }
    groups:
      actions: { patterns: ["*"] }
