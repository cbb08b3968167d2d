using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Praetor;

/// <summary>
/// The entry point of every test project. It differs from the entry point that xunit generates in one way: without a
/// filter, <c>dotnet test</c> runs only the tests of the stage <c>quick</c>, which need nothing but the SDK.
/// </summary>
/// <remarks>
/// The property TestingPlatformCommandLineArguments cannot set this filter, because <c>dotnet run</c> would pass the
/// filter to xunit's own runner, which has other options.
/// </remarks>
internal static class TestProgram
{
    private static Task<int> Main(string[] args)
    {
        if (!args.Contains("--server") && !args.Contains("--internal-msbuild-node"))
        {
            return ConsoleRunner.Run(args);
        }

        if (args.Contains("dotnettestcli") && !args.Any(arg => arg.StartsWith("--filter", StringComparison.Ordinal)))
        {
            var isEndToEnd = typeof(TestProgram).Assembly.GetName().Name == "Praetor.EndToEnd";
            args = isEndToEnd
                ? [.. args, "--filter-trait", "Needs=Nothing"]
                : [.. args, "--filter-not-trait", "Needs=Go"];
        }

        return TestPlatformTestFramework.RunAsync(args, TestPlatformExtensions.AddSelfRegisteredExtensions);
    }
}
