using Praetor.TestKit.Documentation;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class ConfigReferenceTests
{
    [Fact]
    public void Reference_page_matches_the_declared_keys() => ReferencePage.Verify("config.md", ConfigReference.Page());
}
