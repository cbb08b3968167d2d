namespace Praetor.Commands;

/// <summary>
/// Provides a fallback home directory. On Unix, .NET looks for the user's certificate stores during every TLS
/// handshake, and fails without a home directory. This affects a user who has neither an account nor <c>HOME</c>, as
/// with systemd's <c>DynamicUser</c>.
/// </summary>
internal static class HomeDirectory
{
    // .NET reports this directory for a user without an account. Only root can create a certificate store in it.
    private const string Fallback = "/";

    /// <summary>Sets <c>HOME</c> if the user has no home directory. Call this before the first TLS handshake.</summary>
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
