using System.Runtime.CompilerServices;
using Praetor.Processes.Children;

namespace Praetor.TestSupport;

/// <summary>Makes a test executable start its children as Praetor's executable does.</summary>
internal static class TestLauncher
{
    [ModuleInitializer]
    public static void Install() => Launcher.Install();
}
