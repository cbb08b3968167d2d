using System.Runtime.InteropServices;

namespace Praetor.Foundation.Text;

/// <summary>Go's names for the platform that this process runs on, which clients of Consul expect.</summary>
public static class GoPlatform
{
    /// <summary>The value of <c>GOOS</c>.</summary>
    public static string OS =>
        OperatingSystem.IsWindows() ? "windows"
        : OperatingSystem.IsMacOS() ? "darwin"
        : "linux";

    /// <summary>The value of <c>GOARCH</c>.</summary>
    public static string Processor => RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? "arm64" : "amd64";
}
