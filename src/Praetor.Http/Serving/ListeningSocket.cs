using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Praetor.Sockets;

namespace Praetor.Http.Serving;

/// <summary>Makes the sockets on which Kestrel listens. Connections inherit their options.</summary>
internal static class ListeningSocket
{
    // Linux's TCP_NOTSENT_LOWAT.
    private const int UnsentLimitOption = 25;

    // Most responses fit, so they are still sent with one call.
    private const int UnsentBytesMax = 256 * 1024;

    public static Socket Bind(EndPoint address)
    {
        var socket = SocketTransportOptions.CreateDefaultBoundListenSocket(address);
        if (address is not IPEndPoint)
        {
            return socket;
        }

        KeepAlive.Default.Enable(socket);
        if (OperatingSystem.IsLinux())
        {
            // Without this limit, the kernel buffers megabytes of a response, and accepts no more until a third is
            // sent. A slow but steady client would then look stalled, and a stalled client would hold that memory.
            socket.SetRawSocketOption(
                (int)SocketOptionLevel.Tcp,
                UnsentLimitOption,
                BitConverter.GetBytes(UnsentBytesMax)
            );
        }

        return socket;
    }
}
