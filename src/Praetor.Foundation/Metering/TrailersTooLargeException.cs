using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// Fails the input of a connection on which a request has exceeded <see cref="SizeLimits.Requests.TrailerBytes"/>.
/// Kestrel passes it to the reader of an HTTP/1.1 body, and then closes the connection.
/// </summary>
public sealed class TrailersTooLargeException()
    : IOException(SizeLimits.Reject($"The request has more than {SizeLimits.Requests.TrailerBytes} bytes of trailers"));
