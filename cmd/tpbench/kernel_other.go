//go:build !linux

package main

import (
	"context"
	"errors"
	"net"
	"os"
)

const congestion = "reno"

var errLinuxOnly = errors.New("this benchmark only works on Linux")

func discard(*net.TCPConn, int64) error         { return errLinuxOnly }
func runIsolated(context.Context, string) error { return errLinuxOnly }
func setRoutes() error                          { return errLinuxOnly }
func (*process) pin(int) error                  { return errLinuxOnly }
func unreadBytes(*net.TCPConn) (int64, error)   { return 0, errLinuxOnly }
func dropFileCache(string) error                { return errLinuxOnly }
func setCongestion(*net.TCPConn) error          { return errLinuxOnly }
func (*process) cpuTime() (float64, error)      { return 0, errLinuxOnly }

func runInNamespaces(context.Context, []string, string) error { return errLinuxOnly }
func (*bottleneck) openDevice() (*os.File, error)             { return nil, errLinuxOnly }

func (load) connectFast(context.Context, target) (runLoad, error) { return nil, errLinuxOnly }
