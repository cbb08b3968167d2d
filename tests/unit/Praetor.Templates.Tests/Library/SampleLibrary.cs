using Praetor.Templates.Functions;
using Praetor.Templates.Library;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Templates.Tests.Library;

/// <summary>The library at a constant time, with seeded entropy.</summary>
internal static class SampleLibrary
{
    public static readonly DateTimeOffset Now = new(2024, 5, 6, 7, 8, 9, TimeSpan.Zero);

    public static FunctionSet Functions(TimeZoneInfo? zone = null) =>
        TemplateLibrary.AddTo(
            new FunctionSet(),
            new LibraryInputs(static () => Now, zone ?? TimeZoneInfo.Utc, new SeededEntropy(new Random(1)))
        );

    public static string Render(string text, object? dot = null, TimeZoneInfo? zone = null) =>
        Template.Parse(text, Functions(zone)).Execute(dot, TestContext.Current.CancellationToken);
}
