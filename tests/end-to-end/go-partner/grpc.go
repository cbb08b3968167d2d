package main

import (
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// rawMessages hands protobuf messages over as bytes, so that no generated code is needed.
type rawMessages struct{}

func (rawMessages) Marshal(v interface{}) ([]byte, error) { return *v.(*[]byte), nil }

func (rawMessages) Unmarshal(data []byte, v interface{}) error {
	*v.(*[]byte) = append([]byte(nil), data...)
	return nil
}

func (rawMessages) Name() string { return "proto" }

func runGRPC(arguments []string) int {
	flags, _ := newFlags("grpc")
	address := flags.String("addr", "127.0.0.1:8300", "address of the server's RPC port")
	token := flags.String("token", "", "metadata x-consul-token")
	timeout := flags.Duration("timeout", 10*time.Second, "limit for connecting")
	wait := flags.Duration("for", 0, "cancel the call after this time; 0 waits for its end")
	var files tlsFiles
	files.addFlags(flags)
	flags.Parse(arguments)
	if flags.NArg() != 2 {
		return fail(exitUsage, "grpc needs /SERVICE/METHOD and the request message in hex")
	}
	request, err := hex.DecodeString(flags.Arg(1))
	if err != nil {
		return fail(exitUsage, "request: %v", err)
	}
	secure, err := files.settings()
	if err != nil {
		return fail(exitUsage, "TLS: %v", err)
	}

	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if *wait > 0 {
		time.AfterFunc(*wait, cancel)
	}
	if *token != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, "x-consul-token", *token)
	}
	conn, err := grpc.DialContext(ctx, *address, grpc.WithInsecure(), grpc.WithContextDialer(
		func(_ context.Context, address string) (net.Conn, error) {
			return dialRaw(target{address: address, mode: "grpc", tls: secure, timeout: *timeout})
		}))
	if err != nil {
		return fail(exitNoReply, "%v", err)
	}
	defer conn.Close()
	return callGRPC(ctx, conn, flags.Arg(0), request)
}

// callGRPC sends one request and prints each message of the response, then the status.
func callGRPC(ctx context.Context, conn *grpc.ClientConn, method string, request []byte) int {
	stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, method, grpc.ForceCodec(rawMessages{}))
	if err == nil {
		err = stream.SendMsg(&request)
	}
	if err == nil || err == io.EOF {
		stream.CloseSend()
		for {
			var message []byte
			if err = stream.RecvMsg(&message); err != nil {
				break
			}
			emit(fields{"message": hex.EncodeToString(message)})
		}
	}
	if err == io.EOF {
		err = nil
	}
	end := status.Convert(err)
	emit(fields{"status": int(end.Code()), "text": end.Message(), "name": fmt.Sprint(end.Code())})
	if err != nil {
		return exitRejected
	}
	return exitOK
}

// runGRPCServer responds to each gRPC call with the given messages and then keeps the call open, behind the first byte
// of port 8300.
// It closes connections that ping more often than Consul's servers allow.
func runGRPCServer(arguments []string) int {
	flags, _ := newFlags("grpc-server")
	address := flags.String("addr", "127.0.0.1:8300", "address to listen on")
	flags.Parse(arguments)
	var messages [][]byte
	for _, text := range flags.Args() {
		message, err := hex.DecodeString(text)
		if err != nil {
			return fail(exitUsage, "message: %v", err)
		}
		messages = append(messages, message)
	}
	listener, err := net.Listen("tcp", *address)
	if err != nil {
		return fail(exitNoReply, "%v", err)
	}
	server := grpc.NewServer(
		grpc.CustomCodec(rawCodec{}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 15 * time.Second}),
		grpc.UnknownServiceHandler(func(_ interface{}, stream grpc.ServerStream) error {
			return respondGRPC(stream, messages)
		}))
	emit(fields{"listening": listener.Addr().String()})
	if err := server.Serve(firstByteListener{listener}); err != nil {
		return fail(exitNoReply, "%v", err)
	}
	return exitOK
}

func respondGRPC(stream grpc.ServerStream, messages [][]byte) error {
	method, _ := grpc.MethodFromServerStream(stream)
	var request []byte
	if err := stream.RecvMsg(&request); err != nil {
		return err
	}
	emit(fields{"method": method, "request": hex.EncodeToString(request)})
	for i := range messages {
		if err := stream.SendMsg(&messages[i]); err != nil {
			return err
		}
	}
	<-stream.Context().Done()
	emit(fields{"method": method, "ended": stream.Context().Err().Error()})
	return stream.Context().Err()
}

// rawCodec is rawMessages for the older interface that a server takes.
type rawCodec struct{ rawMessages }

func (rawCodec) String() string { return "proto" }

// firstByteListener takes the byte that selects gRPC from each connection.
type firstByteListener struct{ net.Listener }

func (l firstByteListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		first := make([]byte, 1)
		conn.SetReadDeadline(time.Now().Add(5 * time.Second))
		if _, err := io.ReadFull(conn, first); err == nil && first[0] == byteGRPC {
			return conn, conn.SetReadDeadline(time.Time{})
		}
		conn.Close()
	}
}
