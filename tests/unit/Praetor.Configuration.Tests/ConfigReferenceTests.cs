using Praetor.TestKit.Documentation;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class ConfigReferenceTests
{
    [Fact]
    public void The_reference_page_says_what_the_declarations_say() =>
        ReferencePage.Verify("config.md", ConfigReference.Page());
}
