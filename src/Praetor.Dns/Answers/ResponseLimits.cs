using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>The size limits of a DNS response.</summary>
/// <param name="AnswersMax">The maximum number of records in the answer section.</param>
/// <param name="SizeMax">The maximum length in bytes.</param>
internal readonly record struct ResponseLimits(int AnswersMax, int SizeMax)
{
    /// <summary>The longest message over UDP without EDNS (RFC 1035 section 2.3.4).</summary>
    private const int UdpSizeDefault = 512;

    // These limits match Consul's, because clients can observe them. UdpSizeMax is the largest datagram minus what
    // Consul's DNS library reserves.
    private const int UdpSizeMax = 65467;
    private const int UdpReserve = 8;
    private const int UdpAnswersMax = 8;
    private const int TcpSizeMax = 65523;
    private const int TcpAnswersMax = 4096;
    private const int TcpServicesMax = 1024;

    /// <summary>Whether it is the size of UDP without EDNS.</summary>
    public bool IsDefaultSize => SizeMax == UdpSizeDefault - UdpReserve;

    /// <summary>Returns the limits for the query's transport and EDNS payload size.</summary>
    public static ResponseLimits For(in QueryMessage query, Transport transport, DnsSettings settings)
    {
        if (transport == Transport.Tcp)
        {
            return new ResponseLimits(query.Type == RecordType.Srv ? TcpServicesMax : TcpAnswersMax, TcpSizeMax);
        }

        var size = query.HasEdns ? Math.Clamp((int)query.UdpSize, UdpSizeDefault, UdpSizeMax) : UdpSizeDefault;
        var answersMax = size == UdpSizeDefault ? Math.Clamp(settings.UdpAnswerLimit, 1, UdpAnswersMax) : int.MaxValue;
        return new ResponseLimits(answersMax, size - UdpReserve);
    }
}
