namespace Praetor.Commands;

/// <summary>
/// On Unix, every TLS handshake of .NET looks for the user's certificate stores, and fails if it finds no home
/// directory. That happens without <c>HOME</c> if the user has no account, as with systemd's <c>DynamicUser</c>.
/// </summary>
internal static class HomeDirectory
{
    // .NET reports this directory for such a user. Only root can create a certificate store in it.
    private const string Fallback = "/";

    /// <summary>Sets <c>HOME</c> for such a user. Call it before the first handshake.</summary>
    public static void Ensure()
    {
        if (
            !OperatingSystem.IsWindows()
            && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("HOME"))
            && Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) is "" or Fallback
        )
        {
            Environment.SetEnvironmentVariable("HOME", Fallback);
        }
    }
}
