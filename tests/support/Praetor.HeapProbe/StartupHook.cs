using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using System.Text;

/// <summary>
/// Lets a test measure the live memory of another process. .NET loads this class if <c>DOTNET_STARTUP_HOOKS</c> names its
/// assembly. Each connection to the abstract socket <c>heap-PID</c> receives the bytes of the heap after a full collection.
/// </summary>
[SuppressMessage("Design", "CA1050", Justification = ".NET looks for the class outside of any namespace.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint($"\0heap-{Environment.ProcessId}"));
        listener.Listen();
        new Thread(() => Serve(listener)) { IsBackground = true }.Start();
    }

    private static void Serve(Socket listener)
    {
        while (true)
        {
            using var connection = listener.Accept();
            connection.Send(Encoding.ASCII.GetBytes($"{GC.GetTotalMemory(forceFullCollection: true)}"));
        }
    }
}
