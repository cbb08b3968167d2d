using System.Buffers;
using Google.Protobuf;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Collects the methods of a server from the generated <c>BindService</c> of each service, and has the library make
/// their handlers. The library's own binding would find them by reflection, limit sizes only for a whole service, and
/// keep unknown fields of a request, which take fifty times their length in memory.
/// </summary>
public sealed class GrpcMethods : ServiceBinderBase, IServiceMethodProvider<GrpcMethods>
{
    /// <summary>
    /// Enough for a request that names a subject and a token. A request up to this length is outside of the budget.
    /// </summary>
    public const int SmallLengthMax = 8 * 1024;

    private readonly Dictionary<Type, Accepted> _requests = [];
    private readonly List<Action<ServiceMethodProviderContext<GrpcMethods>>> _methods = [];

    /// <summary>Declares a type of request, before the methods that take it are bound.</summary>
    /// <param name="parser">The generated parser of the type.</param>
    /// <param name="lengthMax">
    /// The limit for each message, in bytes. A message is decoded before the client is authorized.
    /// </param>
    /// <param name="isCheap">
    /// Decides whether a message within the limit is cheap enough to decode. Null accepts all.
    /// </param>
    /// <param name="opensWithSecret">See <see cref="MethodLimits.OpensWithSecret"/>.</param>
    public void Accept<T>(
        MessageParser<T> parser,
        int lengthMax = SmallLengthMax,
        Func<ReadOnlySequence<byte>, bool>? isCheap = null,
        bool opensWithSecret = false
    )
        where T : IMessage<T> =>
        _requests[typeof(T)] = new(parser.WithDiscardUnknownFields(true), lengthMax, isCheap, opensWithSecret);

    // A handler is null only if BindService is given no service.
    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method,
        UnaryServerMethod<TRequest, TResponse>? handler
    ) =>
        _methods.Add(it =>
            it.AddUnaryMethod(WithParser(method), [BuildLimits(method)], (_, request, call) => handler!(request, call))
        );

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method,
        ServerStreamingServerMethod<TRequest, TResponse>? handler
    ) =>
        _methods.Add(it =>
            it.AddServerStreamingMethod(
                WithParser(method),
                [BuildLimits(method)],
                (_, request, replies, call) => handler!(request, replies, call)
            )
        );

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method,
        DuplexStreamingServerMethod<TRequest, TResponse>? handler
    ) =>
        _methods.Add(it =>
            it.AddDuplexStreamingMethod(
                WithParser(method),
                [BuildLimits(method)],
                (_, requests, replies, call) => handler!(requests, replies, call)
            )
        );

    void IServiceMethodProvider<GrpcMethods>.OnServiceMethodDiscovery(
        ServiceMethodProviderContext<GrpcMethods> context
    ) => _methods.ForEach(add => add(context));

    /// <summary>
    /// The library's handlers by path. Paths are constants, so ASP.NET Core's routing is not started.
    /// </summary>
    internal static Dictionary<string, ServedMethod> Bind(IEnumerable<IGrpcService> services)
    {
        var methods = new GrpcMethods();
        foreach (var service in services)
        {
            service.AddTo(methods);
        }

        var routes = new Routes(methods.NewLibrary());
        routes.MapGrpcService<GrpcMethods>();
        return routes
            .DataSources.SelectMany(static source => source.Endpoints)
            .Select(endpoint => new ServedMethod(
                endpoint.Metadata.GetRequiredMetadata<MethodLimits>(),
                context =>
                {
                    context.RequestServices = routes.ServiceProvider;
                    return endpoint.RequestDelegate!(context); // Each method was mapped with one.
                }
            ))
            .ToDictionary(static method => method.Limits.Path, StringComparer.Ordinal);
    }

    /// <summary>Builds the gRPC library's service provider. None of its services needs disposal.</summary>
    private ServiceProvider NewLibrary()
    {
        var library = new ServiceCollection();

        // The library logs each malformed request as an error. GrpcApplication logs the exceptions that are bugs.
        library.AddSingleton<ILoggerFactory>(NullLoggerFactory.Instance).AddLogging();
        library.AddSingleton(this).AddSingleton<IServiceMethodProvider<GrpcMethods>>(this);
        library.AddGrpc(static options =>
        {
            options.IgnoreUnknownServices = true;
            options.CompressionProviders = [];

            // RequestReader applies the limit of each method.
            options.MaxReceiveMessageSize = null;
        });
        return library.BuildServiceProvider();
    }

    private MethodLimits BuildLimits<TRequest, TResponse>(Method<TRequest, TResponse> method) =>
        new(method.FullName, method.Type, GetAcceptedRequest<TRequest>().LengthMax)
        {
            OpensWithSecret = GetAcceptedRequest<TRequest>().OpensWithSecret,
        };

    private Method<TRequest, TResponse> WithParser<TRequest, TResponse>(Method<TRequest, TResponse> method)
    {
        var (parser, _, isCheap, _) = GetAcceptedRequest<TRequest>();
        var requests = Marshallers.Create(
            method.RequestMarshaller.ContextualSerializer,
            payload =>
                payload.PayloadAsReadOnlySequence() is var bytes && isCheap?.Invoke(bytes) != false
                    ? (TRequest)Decoded(parser, bytes)
                    : throw new RpcException(CallStatuses.Malformed)
        );
        return new(method.Type, method.ServiceName, method.Name, requests, method.ResponseMarshaller);
    }

    /// <summary>Parses a message, and gives an <see cref="IMeasuredMessage"/> its length.</summary>
    internal static IMessage Decoded(MessageParser parser, ReadOnlySequence<byte> bytes)
    {
        var message = parser.ParseFrom(bytes);
        (message as IMeasuredMessage)?.WireLength = (int)bytes.Length;
        return message;
    }

    private Accepted GetAcceptedRequest<TRequest>()
    {
        Invariant.Check(
            _requests.TryGetValue(typeof(TRequest), out var request),
            $"A service calls Accept for each of its requests, also for {typeof(TRequest).Name}."
        );
        return request;
    }

    private readonly record struct Accepted(
        MessageParser Parser,
        int LengthMax,
        Func<ReadOnlySequence<byte>, bool>? IsCheap,
        bool OpensWithSecret
    );

    private sealed class Routes(IServiceProvider library) : IEndpointRouteBuilder
    {
        public IServiceProvider ServiceProvider => library;

        public ICollection<EndpointDataSource> DataSources { get; } = [];

        public IApplicationBuilder CreateApplicationBuilder() => new ApplicationBuilder(library);
    }
}

/// <summary>What the server must know of a method to limit its calls.</summary>
/// <param name="Path">Such as <c>/package.Service/Method</c>.</param>
/// <param name="Type">Which sides send a stream of messages.</param>
/// <param name="RequestLengthMax">For each message, in bytes.</param>
internal sealed record MethodLimits(string Path, MethodType Type, int RequestLengthMax)
{
    /// <summary>
    /// Whether a stream must authenticate with a secret in its first message. That message must be small. Later
    /// messages use a budget that unauthenticated clients cannot exhaust.
    /// </summary>
    public bool OpensWithSecret { get; init; }
}

/// <summary>
/// A method with the library's handler, which decodes the request, calls the service and encodes the reply.
/// </summary>
internal sealed record ServedMethod(MethodLimits Limits, RequestDelegate Handle);
